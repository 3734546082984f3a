-- Which edition of the program's reading a page's text is of. What was read
-- before there were any is of the first.
ALTER TABLE page ADD COLUMN edition INTEGER NOT NULL DEFAULT 1;

CREATE INDEX page_edition ON page (edition, document, number);
