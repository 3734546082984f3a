package account

// HashSlotsInUse returns how many PIN hashes this process is computing now, and how many it may compute at once.
func HashSlotsInUse() (inUse, limit int) {
	return len(globalPINHashSemaphore), cap(globalPINHashSemaphore)
}
