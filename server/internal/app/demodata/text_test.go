package demodata_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"phonghop/server/internal/app/demodata"
	"phonghop/test/prereq"
)

// TestTextIsExtractable checks with pdftotext that the documents' text comes out unchanged.
func TestTextIsExtractable(t *testing.T) {
	prereq.RequirePrograms(t, "pdftotext")
	files, err := documentFiles()
	if err != nil {
		t.Fatal(err)
	}

	for key, words := range map[string][]string{
		demodata.BudgetProposalDocumentID: {
			"Số: 12/TTr-STC",
			"SỞ TÀI CHÍNH",
			"Hải Lam, ngày 18 tháng 11 năm 2026",
			"48.350",
			"30.750",
			"Nguyễn Hữu Trạch",
		},
		demodata.DraftResolutionDocumentID:   {"DỰ THẢO", "QUYẾT NGHỊ:", "Điều 4. Tổ chức thực hiện", "30.750 tỷ đồng"},
		demodata.MonthlyReportDocumentID:     {"Số: 215/BC-STC", "42.180 tỷ đồng", "PHỤ LỤC II", "Đặc khu Hòn Sam"},
		demodata.BudgetAnnexDocumentID:       {"6.945.000", "Biểu số 05", "11.120.000"},
		demodata.ProjectListDocumentID:       {"12.480.000", "DANH MỤC CÔNG TRÌNH, DỰ ÁN"},
		demodata.LandUseMapDocumentID:        {"SỬ DỤNG ĐẤT", "163,94", "1/2000"},
		demodata.ZoningProposalDocumentID:    {"163,94 ha", "48/TTr-SXD"},
		demodata.PersonnelProposalDocumentID: {"Hà Thiện Lương", "phiếu kín", "96/TTr-SNV"},
		demodata.ConclusionsDocumentID:       {"TL. CHỦ TỊCH", "402/TB-VP"},
		demodata.WorkProgrammeDocumentID:     {"CHƯƠNG TRÌNH CÔNG TÁC", "Đinh Mùi"},
		demodata.SlidesDocumentID:            {"Trân trọng cảm ơn!", "76,4%"},
	} {
		path := filepath.Join(t.TempDir(), key+".pdf")
		if err := os.WriteFile(path, files[key], 0o600); err != nil {
			t.Fatal(err)
		}

		out, err := exec.Command("pdftotext", "-enc", "UTF-8", path, "-").Output()
		if err != nil {
			t.Fatalf("%s: %v", key, err)
		}

		text := strings.Join(strings.Fields(strings.ReplaceAll(string(out), "\u00a0", " ")), " ")
		for _, w := range words {
			if !strings.Contains(text, w) {
				t.Errorf("%s lacks %q", key, w)
			}
		}
	}
}
