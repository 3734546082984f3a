-- The document.RendererVersion that extracted the page's text. Existing rows get version 1.
ALTER TABLE page ADD COLUMN edition INTEGER NOT NULL DEFAULT 1;

CREATE INDEX page_edition ON page (edition, document, number);
