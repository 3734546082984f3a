package generator

import (
	"encoding/csv"
	"io"
	"time"

	"phonghop/shared/datefmt"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// WriteAccountList writes the list of accounts that TCVN 14423:2026 requires at level 3, as CSV. The file starts with
// a byte order mark, so that spreadsheets read it as UTF-8. Unknown dates are empty.
func WriteAccountList(w io.Writer, list protocol.AccountList, translate func(key string, values ...any) string) error {
	if _, err := io.WriteString(w, "\ufeff"); err != nil {
		return err
	}

	date := func(t time.Time) string { return datefmt.Date(t.In(workday.VietnamTimeZone)) }
	var header []string
	for _, column := range []string{
		"kind", "id", "name", "state", "department", "second_factor", "created", "last_used", "secret_changed",
	} {
		header = append(header, translate("account_list.column."+column))
	}

	rows := [][]string{header}
	for _, a := range list.Accounts {
		state := translate("account_list.active")
		secondFactor := ""
		if a.Locked {
			state = translate("account_list.locked")
		}
		if a.SecondFactor {
			secondFactor = "TOTP"
		}
		rows = append(rows, []string{translate("account_list.kind." + a.Kind), escapeFormula(a.ID), escapeFormula(a.Name), state,
			escapeFormula(a.Department), secondFactor, date(a.Created), date(a.LastUsed), date(a.SecretChanged)})
	}

	out := csv.NewWriter(w)
	out.UseCRLF = true
	return out.WriteAll(rows)
}
