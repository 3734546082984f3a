package secretballot

// SignatureSize returns the length in bytes of a signature and of a blinded message.
func (c *Verifier) SignatureSize() int { return c.signatureSize }
