package pades

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"maps"
	"slices"

	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/types"

	"phonghop/server/internal/files/pdffont"
)

var errNothingNew = errors.New("nothing to add")

// AddValidationData returns the file followed by an update that adds DER certificates and revocation lists to its document
// security store (ETSI EN 319 142-1, 5.4.2). It returns the file itself if the store has them all.
func AddValidationData(file []byte, certificates, revocationLists [][]byte) ([]byte, error) {
	out, err := appendUpdate(file, func(u *update) error {
		root, err := u.ctx.Catalog()
		if err != nil {
			return err
		}

		old, _ := u.ctx.DereferenceDict(root["DSS"]) // a damaged store is replaced
		store := types.Dict{}
		maps.Copy(store, old)

		if err := errors.Join(u.addToStore(store, "Certs", certificates), u.addToStore(store, "CRLs", revocationLists)); err != nil {
			return err
		}
		if *u.ctx.Size == u.firstNewObject {
			return errNothingNew
		}

		ref, err := u.ctx.IndRefForNewObject(store)
		if err == nil {
			root["DSS"] = *ref
			u.changedObjects = append(u.changedObjects, u.ctx.Root.ObjectNumber.Value())
		}

		return err
	})
	if errors.Is(err, errNothingNew) {
		return file, nil
	}

	return out, err
}

// addToStore appends a stream to the array store[key] for each item that it lacks.
func (u *update) addToStore(store types.Dict, key string, items [][]byte) error {
	list, _ := u.ctx.DereferenceArray(store[key]) // anything else has no elements
	known := map[[sha256.Size]byte]bool{}
	for _, o := range list {
		if stream, _, err := u.ctx.DereferenceStreamDict(o); err == nil && stream != nil && stream.DecodeWithLimit(maxContentBytes) == nil {
			known[sha256.Sum256(stream.Content)] = true
		}
	}

	for _, der := range items {
		if known[sha256.Sum256(der)] {
			continue
		}
		ref, err := pdffont.AddStream(u.ctx, der, nil)
		if err != nil {
			return err
		}
		list = append(slices.Clip(list), *ref)
		store[key] = list
	}

	return nil
}

// PrepareTimestamp returns the file followed by an update that adds an invisible document timestamp with an empty value
// (ETSI EN 319 142-1, 5.4.3).
func PrepareTimestamp(file []byte) ([]byte, error) {
	return prepare(file, func(u *update) error {
		return u.addWidget(1, "Dấu thời gian", types.Dict{"Rect": Rect{}.array()},
			types.Dict{"Type": types.Name("DocTimeStamp"), "SubFilter": types.Name("ETSI.RFC3161")})
	})
}

// AttachTimestamp writes a token into the result of PrepareTimestamp. request returns the token for the bytes that it is
// given; its error is returned unchanged.
func AttachTimestamp(prepared []byte, request func(data []byte) ([]byte, error)) ([]byte, error) {
	at := bytes.LastIndex(prepared, emptyValue)
	if at < 0 {
		return nil, errors.New("pades: no empty timestamp")
	}

	token, err := request(slices.Concat(prepared[:at], prepared[at+len(emptyValue):]))
	if err != nil {
		return nil, err
	}

	return withValue(prepared, at, token)
}

// withValue returns a copy of a prepared file, with value in place of the emptyValue at an offset.
func withValue(prepared []byte, offset int, value []byte) ([]byte, error) {
	if len(value) > reservedBytes {
		return nil, errors.New("pades: the certificates are too large")
	}
	out := slices.Clone(prepared)
	hex.Encode(out[offset+1:], value)
	return out, nil
}
