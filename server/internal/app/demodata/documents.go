package demodata

import (
	"embed"
	"io"
)

//go:embed documents/*.pdf
var files embed.FS

// WritePDF writes the document's file.
func (d Document) WritePDF(w io.Writer) error {
	data, err := files.ReadFile("documents/" + d.Key + ".pdf")
	if err != nil {
		return err
	}

	_, err = w.Write(data)
	return err
}

// Keys of the documents.
const (
	MonthlyReportDocumentID     = "bao-cao-ktxh"
	SlidesDocumentID            = "trinh-chieu-ktxh"
	BudgetProposalDocumentID    = "to-trinh-du-toan"
	DraftResolutionDocumentID   = "du-thao-nghi-quyet"
	BudgetAnnexDocumentID       = "phu-luc-ngan-sach"
	ProjectListDocumentID       = "danh-muc-cong-trinh"
	ZoningProposalDocumentID    = "to-trinh-quy-hoach"
	LandUseMapDocumentID        = "ban-do-quy-hoach"
	ScannedLetterDocumentID     = "cong-van-gop-y"
	PersonnelProposalDocumentID = "to-trinh-nhan-su"
	ConclusionsDocumentID       = "thong-bao-ket-luan"
	WorkProgrammeDocumentID     = "chuong-trinh-cong-tac"
)

// Documents returns the sample's documents in the order of the agenda.
func Documents() []Document {
	return []Document{
		{
			Key:      MonthlyReportDocumentID,
			FileName: "215-BC-STC Báo cáo KT-XH 11 tháng năm 2026.pdf",
			Kind:     "Báo cáo",
			Title:    "Báo cáo tình hình kinh tế - xã hội, quốc phòng, an ninh tháng 11 và 11 tháng năm 2026",
		},
		{
			Key:      SlidesDocumentID,
			FileName: "Trình chiếu KT-XH 11 tháng năm 2026.pdf",
			Kind:     "Trình chiếu",
			Title:    "Bản trình chiếu: Tình hình kinh tế - xã hội 11 tháng năm 2026",
		},
		{
			Key:      BudgetProposalDocumentID,
			FileName: "12-TTr-STC Tờ trình dự toán ngân sách 2027.pdf",
			Kind:     "Tờ trình",
			Title:    "Tờ trình về dự toán ngân sách địa phương và phương án phân bổ ngân sách cấp thành phố năm 2027",
		},
		{
			Key:      DraftResolutionDocumentID,
			FileName: "Dự thảo Nghị quyết dự toán ngân sách 2027.pdf",
			Kind:     "Dự thảo nghị quyết",
			Title:    "Dự thảo Nghị quyết của HĐND thành phố về dự toán và phân bổ ngân sách năm 2027",
		},
		{
			Key:      BudgetAnnexDocumentID,
			FileName: "Phụ lục biểu dự toán ngân sách 2027.pdf",
			Kind:     "Phụ lục",
			Title:    "Phụ lục: Các biểu dự toán ngân sách năm 2027",
		},
		{
			Key:      ProjectListDocumentID,
			FileName: "Danh mục công trình, dự án đầu tư công 2027.pdf",
			Kind:     "Danh mục",
			Title:    "Danh mục công trình, dự án sử dụng vốn đầu tư công năm 2027",
		},
		{
			Key:      ZoningProposalDocumentID,
			FileName: "48-TTr-SXD Tờ trình đồ án quy hoạch phân khu.pdf",
			Kind:     "Tờ trình",
			Title:    "Tờ trình về đồ án quy hoạch phân khu đô thị ven sông Lam Giang",
		},
		{
			Key:      LandUseMapDocumentID,
			FileName: "QH-04 Bản đồ quy hoạch sử dụng đất (A0).pdf",
			Kind:     "Bản vẽ",
			Title:    "Bản đồ quy hoạch tổng mặt bằng sử dụng đất (khổ A0)",
		},
		{
			Key:      ScannedLetterDocumentID,
			FileName: "317-UBND Công văn góp ý của phường Vọng Hải (bản chụp).pdf",
			Kind:     "Công văn",
			Title:    "Công văn của UBND phường Vọng Hải góp ý đồ án quy hoạch (bản chụp)",
		},
		{
			Key:        PersonnelProposalDocumentID,
			FileName:   "96-TTr-SNV Tờ trình nhân sự.pdf",
			Kind:       "Tờ trình",
			Restricted: true,
			Title:      "Tờ trình về việc bổ nhiệm Phó Giám đốc Ban Quản lý dự án đầu tư xây dựng thành phố",
		},
		{
			Key:      ConclusionsDocumentID,
			FileName: "402-TB-VP Thông báo kết luận phiên họp tháng 10.pdf",
			Kind:     "Thông báo",
			Title:    "Thông báo kết luận phiên họp thường kỳ tháng 10 năm 2026",
		},
		{
			Key:      WorkProgrammeDocumentID,
			FileName: "Dự thảo Chương trình công tác tháng 12 năm 2026.pdf",
			Kind:     "Chương trình",
			Title:    "Dự thảo Chương trình công tác tháng 12 năm 2026",
		},
	}
}
