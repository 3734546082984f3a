package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strings"
	"time"

	"phonghop/server/internal/ops/backup"
	"phonghop/server/internal/ops/doctor"
	"phonghop/server/internal/ops/restoredfiles"
	"phonghop/server/internal/store/sqlite"
	"phonghop/shared/domain/workday"
)

type restoreCommand struct {
	DataDir     string `name:"data" help:"The data folder: a new one, or one without a room." type:"path" placeholder:"DIR" env:"PHONGHOP_DATA"`
	OldDataDir  string `name:"old-data" help:"The old data folder, which is only read. Files that were erased, recalled or made confidential in it are withheld until an administrator decides. Without a backup, it is compared with the restored room in --data, whose server must be stopped." type:"path" placeholder:"DIR"`
	CheckOnly   bool   `name:"check" help:"Only read the backup to its end, and report whether it is intact."`
	SkipDamaged bool   `help:"Leave out documents whose backup files are missing or damaged, instead of refusing."`
	AssumeYes   bool   `name:"yes" help:"Do not ask for confirmation in a terminal."`
	Lang        string `help:"Output language: vi or en. The default is vi, or en if the system locale is English." placeholder:"LANGUAGE" enum:"vi,en," default:""`
	BackupPath  string `name:"file" arg:"" optional:"" help:"The backup folder (for its newest backup), the .json file of one backup, or a file written by the backup command." type:"path"`

	recoveryKeyFlag `embed:""`
}

const (
	restoreWarningVietnamese = `
Mọi việc đã làm sau thời điểm đó sẽ mất. Cần lưu ý:
  - tệp đã bị xóa vĩnh viễn, thu hồi hoặc bảo mật sau đó sẽ có lại như tệp thường,
    trừ những tệp tìm thấy trong bản sao lưu mới hơn hoặc thư mục dữ liệu cũ
  - người đã bị xóa sau đó sẽ có lại; hãy xóa lần nữa
  - mã PIN đã đổi sau đó trở về mã cũ; hãy đổi lại
  - webhook đã xóa hoặc sửa sau đó trở về như cũ; hãy kiểm tra
  - thiết bị được báo mất sau đó không còn nhận lệnh xóa nội dung
Mọi người phải đăng nhập lại; các địa chỉ lịch và khóa API bị thu hồi. Thiết bị
vẫn giữ ghi chú riêng và việc chưa gửi, và gửi lên sau khi đăng nhập lại.
`
	restoreWarningEnglish = `
Everything done after that time is lost. In particular:
  - files that were erased, recalled or made confidential since then are back as ordinary
    files, except those that are found in a later backup or in the old data folder
  - people who were removed since then are back; remove them again
  - PINs that were changed since then are the old ones again; change them again
  - webhooks that were deleted or changed since then are the old ones again; check them
  - devices reported lost since then are no longer told to erase their data
All sign-ins and calendar-feed addresses end, and all API keys are revoked. Devices
keep their private notes and unsent work, and send them after signing in again.
`
	oldDataHintVietnamese = `
Nếu còn thư mục dữ liệu cũ, kể cả khi đã hỏng, hãy thêm --old-data THƯ_MỤC để tìm các tệp đó.
Nếu đã khôi phục xong, chạy restore chỉ với --data và --old-data, trước khi khởi động máy chủ.
`
	oldDataHintEnglish = `
If you still have the old data folder, even a damaged one, add --old-data DIR to find those files.
After the restore, run restore with only --data and --old-data, before you start the server.
`
)

// vietnameseRestoreErrors explains the errors of package backup, whose own texts are English. The first match applies.
var vietnameseRestoreErrors = []struct {
	err  error
	text string
}{
	{
		err:  backup.ErrTargetExists,
		text: "Thư mục dữ liệu không trống, có thể vì máy chủ đã chạy một lần. Hãy chuyển thư mục đó đi nơi khác, hoặc chọn thư mục trống.",
	},
	{backup.ErrKeyRequired, "Cần khóa trên phiếu khôi phục. Hãy nhập khóa khi được hỏi, hoặc dùng --recovery-key."},
	{backup.ErrMalformedKey, "Khóa khôi phục chưa đúng. Khóa bắt đầu bằng AGE-SECRET-KEY-1; hãy dò lại từng ký tự."},
	{backup.ErrWrongKey, "Khóa này không mở được bản sao lưu này. Hãy so số hiệu khóa trên phiếu khôi phục."},
	{backup.ErrDocumentDamaged, "Có tài liệu trong bản sao lưu bị hỏng. Hãy chọn bản khác, hoặc bỏ qua tài liệu đó bằng --skip-damaged."},
	{backup.ErrDamaged, "Bản sao lưu bị hỏng. Hãy chọn tệp .json của một bản cũ hơn."},
	{backup.ErrPreReleaseFormat, "Bản sao lưu do một phiên bản thử nghiệm tạo ra; phiên bản này không đọc được."},
	{backup.ErrNoBackup, "Thư mục này không có bản sao lưu nào, hoặc không có bản nào dùng khóa này."},
	{
		err:  backup.ErrSeveralServers,
		text: "Thư mục này có bản sao lưu của nhiều máy chủ, hoặc của trước và sau một lần khôi phục. Hãy chọn một trong các thư mục dưới đây (giờ ghi theo UTC).",
	},
	{restoredfiles.ErrOtherRoom, "Thư mục ở --old-data là dữ liệu của một phòng họp khác. Chưa ghi gì. Nếu thư mục cũ đã mất, hãy bỏ --old-data."},
	{errOldDataIsTarget, "--old-data phải là thư mục dữ liệu cũ, khác với thư mục ở --data."},
	{sqlite.ErrLocked, "Máy chủ đang dùng thư mục dữ liệu này. Hãy dừng máy chủ trước."},
	{fs.ErrNotExist, "Không tìm thấy tệp hoặc thư mục. Hãy kiểm tra đường dẫn và ổ đĩa."},
	{fs.ErrPermission, "Không đủ quyền. Hãy chạy lại với quyền quản trị của máy."},
	{nil, "Không khôi phục được."},
}

// say formats the text of the command's language.
func (c restoreCommand) say(vietnamese, english string, values ...any) string {
	if c.Lang == "en" {
		return fmt.Sprintf(english, values...)
	}
	return fmt.Sprintf(vietnamese, values...)
}

// Run restores a room from a backup, or only verifies the backup.
func (c restoreCommand) Run(ctx context.Context, out io.Writer) error {
	if c.Lang == "" {
		c.Lang = doctor.SystemLanguage().Code()
	}
	if !c.CheckOnly && c.DataDir == "" {
		return errors.New(c.say("hãy chỉ ra thư mục dữ liệu: --data THƯ_MỤC", "name the data folder to restore into: --data DIR"))
	}
	if c.BackupPath == "" && (c.CheckOnly || c.OldDataDir == "") {
		return errors.New(c.say("hãy chỉ ra thư mục hoặc tệp sao lưu", "name the backup folder or file"))
	}

	err := c.restore(ctx, out)
	if errors.Is(err, errRestoreCancelled) {
		return errors.New(c.say("đã hủy; chưa ghi gì", "cancelled; nothing was written"))
	}

	if err == nil || c.Lang == "en" {
		return err
	}

	for _, known := range vietnameseRestoreErrors {
		if known.err == nil || errors.Is(err, known.err) {
			return fmt.Errorf("%s\nChi tiết: %w", known.text, err)
		}
	}

	return err
}

var errRestoreCancelled = errors.New("cancelled")

func (c restoreCommand) restore(ctx context.Context, out io.Writer) (err error) {
	if err := c.checkOldData(); err != nil {
		return err
	}
	if c.BackupPath == "" {
		return c.addOldData(ctx, out)
	}

	if !c.CheckOnly {
		if err := backup.CheckDataDirEmpty(c.DataDir); err != nil {
			return err
		}
	}

	b, hasKey, err := c.openBackupWithKey(c.BackupPath, out)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, b.Close()) }()

	if !hasKey && !c.CheckOnly {
		return fmt.Errorf("%w with the key %s", backup.ErrKeyRequired, b.KeyID)
	}

	b.SkipDamagedDocuments = c.SkipDamaged
	if err := b.Verify(ctx); err != nil {
		return fmt.Errorf("%s: %w", b.Path, err)
	}
	if _, err := io.WriteString(out, c.describeBackup(b, !hasKey, time.Now())); err != nil || c.CheckOnly {
		return err
	}

	later, err := c.readLaterData(ctx, b, out)
	if err != nil {
		return err
	}
	if err := c.askForConfirmation(out); err != nil {
		return err
	}

	heldFiles := 0
	b.Prepare = func(db *sqlite.DB) (err error) {
		heldFiles, err = later.StoreFindings(ctx, db, time.Now())
		return err
	}
	if err := b.Restore(ctx, c.DataDir); err != nil {
		return fmt.Errorf("restore %s: %w", b.Path, err)
	}

	_, err = io.WriteString(out, c.say("\nĐã khôi phục phòng họp vào %s. Hãy khởi động máy chủ.\n",
		"\nThe room is restored in %s. Start the server.\n", c.DataDir)+c.describeHeldFiles(heldFiles))
	return err
}

func (c restoreCommand) askForConfirmation(out io.Writer) error {
	warning := c.say(restoreWarningVietnamese, restoreWarningEnglish)
	if c.OldDataDir == "" {
		warning += c.say(oldDataHintVietnamese, oldDataHintEnglish)
	}

	_, err := io.WriteString(out, warning)
	if err != nil || c.AssumeYes || !isInteractive(out) {
		return err
	}

	answer, err := prompt(out, c.say("\nKhôi phục? [có/KHÔNG] ", "\nRestore? [y/N] "))
	if err != nil || !slices.Contains([]string{"y", "yes", "c", "co", "có"}, strings.ToLower(answer)) {
		return errRestoreCancelled
	}

	return nil
}

// describeBackup returns the result of verifying a backup, and its age.
func (c restoreCommand) describeBackup(b *backup.Backup, locked bool, now time.Time) string {
	result := c.say("%s còn nguyên vẹn.\n", "%s is intact.\n", b.Path)
	if locked {
		result = c.say(
			"%s khớp với bảng kê của nó. Vì không có khóa khôi phục (%s) nên chưa giải mã và chưa kiểm tra nguồn gốc.\n",
			"%s matches its manifest. Without the recovery key (%s) it was not decrypted, and its origin is not checked.\n",
			b.Path,
			b.KeyID,
		)
	} else if skipped := b.SkippedDocuments; len(skipped) > 0 {
		result = c.say(
			"%s còn nguyên vẹn, trừ %d tài liệu cần tải lên lại:\n  %s\n",
			"%s is intact except for %d documents, which must be uploaded again:\n  %s\n",
			b.Path,
			len(skipped),
			strings.Join(skipped, "\n  "),
		)
	}

	made := b.Created.In(workday.VietnamTimeZone).Format(c.say("15:04 ngày 02/01/2006", "2006-01-02 15:04 -07:00"))
	return result +
		c.say("Bản này được tạo lúc %s, cách đây %s.\n", "It was made at %s. Its age is %s.\n", made, c.formatAge(now.Sub(b.Created)))
}

func (c restoreCommand) formatAge(d time.Duration) string {
	switch {
	case d < -time.Minute:
		return c.say(
			"bao lâu thì không rõ, vì đó là giờ trong tương lai: hãy kiểm tra đồng hồ",
			"unknown, because that is in the future: check the clock",
		)
	case d < 2*time.Hour:
		return c.say("%d phút", "%d minutes", d/time.Minute)
	case d < 48*time.Hour:
		return c.say("%d giờ", "%d hours", d/time.Hour)
	}

	return c.say("%d ngày", "%d days", d/(24*time.Hour))
}
