package sendqueue

import (
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"net"
	"net/mail"
	"strconv"
	"strings"

	"github.com/google/uuid"

	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// settingsKey names the stored settings, which include the password.
const settingsKey kvstore.Key[protocol.MailSettings] = kvstore.SecretKeyPrefix + "mail"

// ErrFixedSettings means that the mail server is set in the server's configuration.
var ErrFixedSettings = errors.New("the mail settings come from the server's configuration")

// InvalidSettingError is the JSON name of an invalid field of protocol.MailSettings or protocol.SMSSettings.
type InvalidSettingError string

func (e InvalidSettingError) Error() string { return "invalid setting: " + string(e) }

// LoadSettings reads the settings that SaveSettings stored. Call it once, before the Job runs.
func (s *Service) LoadSettings(ctx context.Context) error {
	saved, ok, err := settingsKey.Get(ctx, s.KV)
	if errors.Is(err, kvstore.ErrDecode) {
		s.Log.Error("cannot read the mail settings; enter them again", "err", err) // meetings work without e-mail
		return nil
	}
	if err != nil || !ok {
		return err
	}

	s.mu.Lock()
	defer s.mu.Unlock()

	s.saved = saved
	return nil
}

// Settings returns the settings in use, without the password.
func (s *Service) Settings() protocol.MailSettings {
	if c := s.Fixed; c != nil {
		port, _ := strconv.Atoi(c.Port)
		return protocol.MailSettings{
			Host:     c.Host,
			Port:     port,
			From:     s.From.Address,
			User:     c.User,
			Greeting: c.Greeting,
			Fixed:    true,
		}
	}

	out := s.savedSettings()
	out.Password = ""
	return out
}

func (s *Service) savedSettings() protocol.MailSettings {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.saved
}

// SaveSettings stores and applies new settings, and retries all pending e-mails at once. An empty Host turns e-mail off.
// It fails with ErrFixedSettings, an InvalidSettingError or the store's error.
func (s *Service) SaveSettings(ctx context.Context, in protocol.MailSettings, by roster.PersonID) error {
	if s.Fixed != nil {
		return ErrFixedSettings
	}

	s.saveMu.Lock()
	defer s.saveMu.Unlock()

	in, err := normalizeSettings(in, s.savedSettings())
	if err != nil {
		return err
	}

	if err := settingsKey.Put(ctx, s.KV, in, kvstore.Metadata{By: string(by), At: s.Now()}); err != nil {
		return fmt.Errorf("save mail settings: %w", err)
	}

	s.Log.Info("mail settings changed", "by", by, "host", in.Host)
	s.mu.Lock()
	s.saved = in
	s.mu.Unlock()

	s.workers[""].forgetFailures()
	s.wakeUp()

	return nil
}

func normalizeSettings(in, old protocol.MailSettings) (protocol.MailSettings, error) {
	in.Fixed = false
	in.Failure = ""
	if in.Host == "" {
		return protocol.MailSettings{}, nil
	}

	switch {
	case in.User == "":
		in.Password = ""
	case in.Password == "" && in.Host == old.Host && in.Port == old.Port && in.User == old.User:
		in.Password = old.Password // never sent to another server, which could then read it
	}

	in.From = strings.TrimSpace(in.From)
	in.Certificate = strings.ToLower(in.Certificate)
	if field := invalidField(in); field != "" {
		return in, InvalidSettingError(field)
	}

	return in, nil
}

func invalidField(in protocol.MailSettings) string {
	digest, digestErr := hex.DecodeString(in.Certificate)
	switch {
	case !isHostName(in.Host) && net.ParseIP(in.Host) == nil:
		return "host"
	case in.Port < 1 || in.Port > 65535:
		return "port"
	case !IsAddress(in.From):
		return "from"
	case !isCredential(in.User):
		return "user"
	case !isCredential(in.Password), in.User != "" && in.Password == "":
		return "password"
	case in.Greeting != "" && !IsGreeting(in.Greeting):
		return "greeting"
	case digestErr != nil, len(digest) != 0 && len(digest) != 32:
		return "certificate"
	}

	return ""
}

func isCredential(s string) bool {
	return len(s) <= protocol.MaxMailPassword && !strings.ContainsAny(s, "\x00\r\n")
}

// IsAddress reports whether s is an e-mail address that the queue can send to or from.
func IsAddress(s string) bool {
	contact, err := roster.Contact{Mail: s}.Normalize()
	return err == nil && s != "" && contact.Mail == s
}

// mailServer returns the mail server in use, or nil if there is none.
func (s *Service) mailServer() *SMTP {
	c := s.savedSettings()
	if s.Fixed != nil || c.Host == "" {
		return s.Fixed
	}

	return &SMTP{
		Host:        c.Host,
		Port:        strconv.Itoa(c.Port),
		User:        c.User,
		Password:    c.Password,
		Greeting:    c.Greeting,
		Certificate: c.Certificate,
	}
}

func (s *Service) connect(ctx context.Context) (*Conn, error) {
	server := s.mailServer()
	if server == nil {
		return nil, &SendFailure{Code: protocol.MailNoServer, Temporary: true, AffectsAll: true}
	}
	return server.Open(ctx)
}

// Sender returns the From address of all e-mails.
func (s *Service) Sender() mail.Address {
	from := mail.Address{Name: s.From.Name, Address: cmp.Or(s.From.Address, s.savedSettings().From)}
	if from.Name == "" && s.RoomName != nil {
		from.Name = s.RoomName()
	}
	return from
}

// Check asks the mail server whether it would accept an e-mail to the sender's own address, and sends nothing. It returns
// nil if so.
func (s *Service) Check(ctx context.Context) *SendFailure {
	conn, err := s.connect(ctx)
	if err != nil {
		return toFailure(err)
	}
	defer conn.Close()
	own := s.Sender().Address
	return toFailure(conn.address(ctx, own, own))
}

// SendTest sends a test message at once, without the queue. It returns nil if the mail server accepted the message.
func (s *Service) SendTest(ctx context.Context, to string) *SendFailure {
	conn, err := s.connect(ctx)
	if err != nil {
		return toFailure(err)
	}
	defer conn.Close()

	from := s.Sender()
	f := toFailure(conn.Send(ctx, Email{
		ID:      messageID(uuid.NewString(), from),
		From:    from,
		To:      mail.Address{Address: to},
		Date:    s.Now(),
		Subject: "Thư thử của Phòng họp không giấy",
		Text:    "Máy chủ phòng họp đã gửi được thư điện tử. Không cần trả lời thư này.\n\n" + from.Name,
	}))
	if f == nil {
		s.wakeUp() // the mail server works, so queued e-mails need not wait for their next retry
	}

	return f
}
