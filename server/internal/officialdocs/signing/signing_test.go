package signing

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/pdf"
	"phonghop/server/internal/files/pdf/pdftest"
	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
	"phonghop/test/prereq"
	"phonghop/test/signtest"
)

var pool *pdf.Pool

func TestMain(m *testing.M) {
	if pdf.IsWorker(os.Args) {
		os.Exit(pdf.WorkerMain(Jobs...))
	}

	var err error
	if pool, err = pdf.NewPool(pdf.Config{CacheDir: pdftest.CacheDir(), Workers: 1}); err != nil {
		panic(err)
	}

	code := m.Run()
	_ = pool.Close()
	os.Exit(code)
}

var (
	now       = time.Date(2027, 2, 5, 3, 30, 0, 0, time.UTC)
	secretary = signtest.New("Trần Thu Vân", signtest.ECDSA())
	chair     = signtest.New("Nguyễn Văn Hùng", signtest.RSA(2048))
	office    = signtest.New("Ủy ban nhân dân xã Tân Minh", signtest.ECDSA())
)

// approvedMinutes returns minutes of two pages, and their version with number 7.
func approvedMinutes(t *testing.T) ([]byte, official.Version) {
	t.Helper()
	doc := decree30.Document{
		Title:      "Biên bản",
		Created:    now,
		Kind:       "BIÊN BẢN",
		Subject:    []string{"Phiên họp thường kỳ"},
		Recipients: []string{"Các thành viên", "Lưu: VT"},
		Head: decree30.Head{
			Issuer:       []string{"ỦY BAN NHÂN DÂN", "XÃ TÂN MINH"},
			Number:       "……/BB-UBND",
			PlaceAndDate: "Tân Minh, ngày …… tháng …… năm 20……",
		},
		Body:  decree30.Paragraphs(strings.Repeat("Biểu quyết: 7 tán thành.\n", 28)),
		Left:  decree30.Signature{Lines: []string{"THƯ KÝ"}, Name: "Trần Thu Vân"},
		Right: decree30.Signature{Lines: []string{"CHỦ TỌA"}, Name: "Nguyễn Văn Hùng"},
	}

	var file bytes.Buffer
	a, err := doc.PDFForSigning(&file)
	if err != nil {
		t.Fatal(err)
	}

	type anchor = official.Anchor
	return file.Bytes(), official.Version{Number: official.Number{Serial: 7, Date: "2027-02-05"}, Anchors: official.Anchors{
		Secretary: anchor(a.Secretary),
		Chair:     anchor(a.Chair),
		Seal:      anchor(a.Seal),
		Number:    anchor(a.Number),
		Day:       anchor(a.Day),
		Month:     anchor(a.Month),
		Year:      anchor(a.Year),
	}}
}

// sign signs in a session, and checks the result as the server does.
func sign(t *testing.T, file []byte, v official.Version, role official.SignerRole, id signtest.Identity, image []byte) []byte {
	t.Helper()
	s, err := Begin(t.Context(), pool, Request{File: file, Version: v, Role: role, Certificates: id.Chain(), Image: image, Time: now})
	if err != nil {
		t.Fatal(err)
	}

	digest, signed := s.Progress()
	for ; signed == nil; digest, signed = s.Progress() {
		answer := protocol.SignedDigest{Digest: digest, Signature: id.Sign(digest)}
		if err := errors.Join(s.Attach(t.Context(), answer), s.Attach(t.Context(), answer)); err != nil { // the second is a retry
			t.Fatal(err)
		}
	}

	return accept(t, file, signed, id)
}

func accept(t *testing.T, current, signed []byte, id signtest.Identity) []byte {
	t.Helper()
	added, err := Verify(t.Context(), pool, current, signed, now)
	if err != nil || added[0].SignerName != id.Certificate.Subject.CommonName {
		t.Fatalf("added %+v, %v", added, err)
	}
	return signed
}

func fullySigned(t *testing.T, signatureImage, sealImage []byte) []byte {
	t.Helper()
	file, v := approvedMinutes(t)
	file = sign(t, file, v, official.SecretarySigner, secretary, signatureImage)
	file = sign(t, file, v, official.ChairSigner, chair, signatureImage)
	return sign(t, file, v, official.Seal, office, sealImage)
}

func runProgram(t *testing.T, program string, args ...string) string {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), program, args...).CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %v\n%s", program, err, out)
	}
	return string(out)
}

func TestSignaturesAndSealAreValidAndDrawNumberAndDate(t *testing.T) {
	file := fullySigned(t, nil, nil)
	signtest.CheckWithPdfsig(t, file, 4)
	text := strings.Join(strings.Fields(runProgram(t, "pdftotext", "-layout", signtest.WriteFile(t, "a.pdf", file), "-")), " ")
	for _, want := range []string{"Số: 07/BB-UBND", "ngày 05 tháng 02 năm 2027", "Ký số bởi:", "10:30 05/02/2027"} {
		if !strings.Contains(text, want) {
			t.Errorf("the text lacks %q: %s", want, text)
		}
	}
}

func TestSealCoversLeftThirdOfTheDrawnSignature(t *testing.T) {
	file := fullySigned(t, signtest.SignatureImage(), signtest.SealImage())
	signtest.CheckWithPdfsig(t, file, 4)

	var rects [][4]float64 // secretary, chair, number and date, seal
	for _, m := range regexp.MustCompile(`/Rect ?\[([^]]+)\]`).FindAllSubmatch(file, -1) {
		var r [4]float64
		if _, err := fmt.Sscan(string(m[1]), &r[0], &r[1], &r[2], &r[3]); err != nil {
			t.Fatal(err)
		}
		rects = append(rects, r)
	}

	signature, seal := rects[1], rects[3]
	if covered := (seal[2] - signature[0]) / (signature[2] - signature[0]); covered < 0.32 || covered > 0.34 {
		t.Errorf("the seal covers %.2f of the signature", covered)
	}
	if mm := (seal[2] - seal[0]) / 72 * 25.4; mm < 35.5 || mm > 36.5 {
		t.Errorf("the seal is %.1f mm wide", mm)
	}
}

// requireCondaProgram skips the test unless a program is installed that Debian has no package for.
func requireCondaProgram(t *testing.T, name string) {
	t.Helper()
	prereq.SkipInQuickTier(t, name)
	if _, err := exec.LookPath(name); err != nil {
		t.Skip(name, "is not installed; .ci/run all installs it if micromamba is present")
	}
}

func TestSignedFilesArePDFA2b(t *testing.T) {
	requireCondaProgram(t, "verapdf")
	file, v := approvedMinutes(t)

	out := runProgram(t, "verapdf", "--flavour", "2b", "--format", "text", "--verbose",
		signtest.WriteFile(t, "images.pdf", fullySigned(t, signtest.SignatureImage(), signtest.SealImage())),
		signtest.WriteFile(t, "captions.pdf", fullySigned(t, nil, nil)),
		signtest.WriteFile(t, "missing-glyphs.pdf", sign(
			t,
			file,
			v,
			official.ChairSigner,
			signtest.New("会议 Nguyễn", signtest.ECDSA()),
			nil,
		)),
		signtest.WriteFile(t, "invisible.pdf", sign(t, file, official.Version{}, official.ChairSigner, chair, nil)))
	if strings.Count(out, "PASS ") != 4 {
		t.Error(out)
	}
}

func signWithPyHanko(t *testing.T, id signtest.Identity, file []byte, options ...string) []byte {
	t.Helper()
	requireCondaProgram(t, "pyhanko")
	out := filepath.Join(t.TempDir(), "out.pdf")

	runProgram(
		t,
		"pyhanko",
		slices.Concat([]string{"sign", "addsig", "--field", fmt.Sprintf("2/100,100,250,160/Sig%d", len(file))}, options,
			[]string{
				"pkcs12",
				"--passfile",
				signtest.WriteFile(t, "password", []byte(signtest.Password)),
				signtest.WriteFile(t, "in.pdf", file),
				out,
				id.WritePKCS12(t),
			})...,
	)

	signed, err := os.ReadFile(out)
	if err != nil {
		t.Fatal(err)
	}

	return signed
}

func TestOtherProgramsSignBeforeAndAfterUs(t *testing.T) {
	for name, signElsewhere := range map[string]func(*testing.T, signtest.Identity, []byte) []byte{
		"pdfsig": func(t *testing.T, id signtest.Identity, file []byte) []byte { return id.SignWithPdfsig(t, file) },
		"pyHanko": func(t *testing.T, id signtest.Identity, file []byte) []byte {
			return signWithPyHanko(t, id, file, "--use-pades")
		},
	} {
		t.Run(name, func(t *testing.T) {
			file, v := approvedMinutes(t)
			file = accept(t, file, signElsewhere(t, chair, file), chair)
			file = sign(t, file, v, official.SecretarySigner, secretary, signtest.SignatureImage())
			file = accept(t, file, signElsewhere(t, chair, file), chair)
			signtest.CheckWithPdfsig(t, sign(t, file, v, official.Seal, office, signtest.SealImage()), 5)
		})
	}
}

func wantRefusal(t *testing.T, name string, err error, code document.Code) {
	t.Helper()
	if !errors.Is(err, &document.Refusal{Code: code}) {
		t.Errorf("%s: %v, want %s", name, err, code)
	}
}

func TestBeginRefusals(t *testing.T) {
	file, v := approvedMinutes(t)
	for name, c := range map[string]struct {
		chain [][]byte
		image []byte
		want  document.Code
	}{
		"expired":             {signtest.NewExpired("An", signtest.ECDSA()).Chain(), nil, protocol.CodeCertificateExpired},
		"RSA 1024":            {signtest.New("An", signtest.RSA(1024)).Chain(), nil, protocol.CodeCertificateWeak},
		"authority's own key": {chair.Chain()[1:], nil, protocol.CodeCertificateWeak},
		"no certificate":      {nil, nil, protocol.CodeCertificateWeak},
		"not an image":        {chair.Chain(), file[:100], protocol.CodeSignatureImage},
	} {
		_, err := Begin(t.Context(), pool, Request{
			File:         file,
			Version:      v,
			Role:         official.ChairSigner,
			Certificates: c.chain,
			Image:        c.image,
			Time:         now,
		})
		wantRefusal(t, name, err, c.want)
	}
}

func TestSignatureOfAnotherKeyIsRefused(t *testing.T) {
	file, v := approvedMinutes(t)
	s, err := Begin(t.Context(), pool, Request{
		File:         file,
		Version:      v,
		Role:         official.SecretarySigner,
		Certificates: secretary.Chain(),
		Time:         now,
	})
	if err != nil {
		t.Fatal(err)
	}

	digest, _ := s.Progress()
	wantRefusal(
		t,
		"another key",
		s.Attach(t.Context(), protocol.SignedDigest{Digest: digest, Signature: office.Sign(digest)}),
		protocol.CodeSignatureInvalid,
	)
}

// withReplacedPageContent appends an incremental update that replaces the content of page 1.
func withReplacedPageContent(file []byte) []byte {
	last := func(pattern string) []byte {
		all := regexp.MustCompile(pattern).FindAllSubmatch(file, -1)
		return all[len(all)-1][1]
	}
	number := regexp.MustCompile(`/Contents (\d+) 0 R`).FindSubmatch(file)[1]
	out := fmt.Appendf(slices.Clone(file), "%s 0 obj\n<</Length 3>>\nstream\nq Q\nendstream\nendobj\n", number)
	return fmt.Appendf(out, "xref\n%s 1\n%010d 00000 n \ntrailer\n<</Size %s/Root %s 0 R/Prev %s>>\nstartxref\n%d\n%%%%EOF\n",
		number, len(file), last(`/Size (\d+)`), last(`/Root (\d+)`), last(`startxref\s+(\d+)`), len(out))
}

func TestVerifyRefusals(t *testing.T) {
	file, v := approvedMinutes(t)
	signed := sign(t, file, v, official.SecretarySigner, secretary, nil)
	tampered := bytes.Replace(signed, []byte("D:20270205103000"), []byte("D:20270205093000"), 1)
	for name, c := range map[string]struct {
		current, uploaded []byte
		want              document.Code
	}{
		"not signed":                {file, file, protocol.CodeSignatureMissing},
		"only a newline added":      {signed, append(slices.Clone(signed), '\n'), protocol.CodeSignatureMissing},
		"signed from an older file": {signed, sign(t, file, v, official.ChairSigner, chair, nil), protocol.CodeSignedFileDiffers},
		"changed, then signed": {
			file,
			sign(t, withReplacedPageContent(file), v, official.ChairSigner, chair, nil),
			protocol.CodeSignedFileDiffers,
		},
		"signed, then changed": {file, withReplacedPageContent(signed), protocol.CodeSignedFileDiffers},
		"signed bytes changed": {file, tampered, protocol.CodeSignatureInvalid},
		"data after the end":   {file, append(slices.Clone(signed), "more"...), protocol.CodeSignatureInvalid},
	} {
		_, err := Verify(t.Context(), pool, c.current, c.uploaded, now)
		wantRefusal(t, name, err, c.want)
	}

	_, err := Verify(t.Context(), pool, file, signed, now.AddDate(40, 0, 0))
	wantRefusal(t, "expired at the time of the upload", err, protocol.CodeCertificateExpired)
}

func TestSignatureThatForbidsChangesIsFinal(t *testing.T) {
	file, v := approvedMinutes(t)
	signed := sign(t, file, v, official.ChairSigner, chair, nil)
	if added, err := Verify(t.Context(), pool, file, signed, now); err != nil || added[0].Final {
		t.Errorf("an ordinary signature: %+v, %v", added, err)
	}

	s, err := Begin(t.Context(), certifyingWorker{pool}, Request{
		File:         file,
		Version:      v,
		Role:         official.ChairSigner,
		Certificates: chair.Chain(),
		Time:         now,
	})
	if err != nil {
		t.Fatal(err)
	}

	digest, _ := s.Progress()
	if err := s.Attach(t.Context(), protocol.SignedDigest{Digest: digest, Signature: chair.Sign(digest)}); err != nil {
		t.Fatal(err)
	}

	_, signed = s.Progress()
	if added, err := Verify(t.Context(), pool, file, signed, now); err != nil || !added[0].Final {
		t.Errorf("a certifying signature: %+v, %v", added, err)
	}
}

// certifyingWorker replaces the signer's name in a signature dictionary with an entry that forbids all changes.
type certifyingWorker struct{ document.JobRunner }

func (w certifyingWorker) RunJob(ctx context.Context, job document.Job, file []byte, args any) ([]byte, error) {
	prepared, err := w.JobRunner.RunJob(ctx, job, file, args)
	return regexp.MustCompile(`/Name ?<feff\w+>`).ReplaceAllFunc(prepared, func(old []byte) []byte {
		return fmt.Appendf(nil, "%-*s", len(old), "/Reference[<</TransformMethod/DocMDP/TransformParams<</P 1>>>>]")
	}), err
}
