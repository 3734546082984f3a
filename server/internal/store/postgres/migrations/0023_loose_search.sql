-- A third form of the text (loose), which finds near misses. words now also holds the loose words.
-- The server rebuilds the rows where loose is null when it opens the room.
ALTER TABLE page_text ADD COLUMN loose text;

CREATE INDEX page_text_outdated ON page_text (document, number) WHERE loose IS NULL;
