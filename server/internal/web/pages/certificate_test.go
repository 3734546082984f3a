package pages

import (
	"crypto/x509"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/web/httpx"
)

func TestAutoRenewedCertificateWarning(t *testing.T) {
	translator, err := httpx.LoadTranslator()
	if err != nil {
		t.Fatal(err)
	}

	s := &Handler{Now: time.Now}
	cert := &x509.Certificate{
		NotBefore: time.Now().AddDate(-1, 0, 0),
		NotAfter:  time.Now().AddDate(0, 0, 5),
		DNSNames:  []string{"localhost"},
	}

	for _, language := range []string{"vi", "en"} {
		data := certificatePageData{commonPageData: commonPageData{texts: translator.TextsFor(language)}, Renews: true}
		s.fillCertificateDetails(httptest.NewRequest("GET", certificatePath, nil), &data, cert)
		if !data.ExpiresSoon || !strings.Contains(data.ExpiryText, "443") {
			t.Error(data.ExpiryText)
		}
	}
}
