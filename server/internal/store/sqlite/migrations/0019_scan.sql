-- The page's document.ScanState: 0 typed, 1 waiting for text recognition, 2 recognised. It repeats a flag
-- in words. Existing pages get their state when their text is extracted again.
ALTER TABLE page ADD COLUMN scan INTEGER NOT NULL DEFAULT 0;

CREATE INDEX page_scan ON page (document, scan, number) WHERE scan > 0;
