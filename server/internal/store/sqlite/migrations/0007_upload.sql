-- Who has uploaded which content: whoever has the file may put it into a
-- meeting.
CREATE TABLE upload (
    document INTEGER NOT NULL REFERENCES document (id) ON DELETE CASCADE,
    person   TEXT NOT NULL,
    PRIMARY KEY (document, person)
) STRICT, WITHOUT ROWID;

-- To which items a content was ever attached. The bytes are those with which
-- the events of documents begin: {"kind":"document.
CREATE INDEX entry_file ON entry (json_extract(CAST(body AS TEXT), '$.data.hash'))
WHERE substr(body, 1, 18) = X'7B226B696E64223A22646F63756D656E742E';

-- Nobody was noted before. What is in no meeting yet is under way to one, and
-- only whoever sent it knows its hash: it is anybody's.
INSERT INTO upload (document, person)
SELECT id, '' FROM document d WHERE NOT EXISTS (
    SELECT 1 FROM entry WHERE json_extract(CAST(body AS TEXT), '$.data.hash') = d.hash
    AND substr(body, 1, 18) = X'7B226B696E64223A22646F63756D656E742E');
