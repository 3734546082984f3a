-- Who uploaded each document. An uploader may attach it to a meeting.
CREATE TABLE upload (
    document INTEGER NOT NULL REFERENCES document (id) ON DELETE CASCADE,
    person   TEXT NOT NULL,
    PRIMARY KEY (document, person)
) STRICT, WITHOUT ROWID;

-- Finds the agenda items that a document was ever attached to. The hex string is the start of every
-- document event: {"kind":"document.
CREATE INDEX entry_file ON entry (json_extract(CAST(body AS TEXT), '$.data.hash'))
WHERE substr(body, 1, 18) = X'7B226B696E64223A22646F63756D656E742E';

-- Earlier versions did not record uploaders. A document that is not attached yet gets the uploader '',
-- which matches everyone; only the sender knows its hash.
INSERT INTO upload (document, person)
SELECT id, '' FROM document d WHERE NOT EXISTS (
    SELECT 1 FROM entry WHERE json_extract(CAST(body AS TEXT), '$.data.hash') = d.hash
    AND substr(body, 1, 18) = X'7B226B696E64223A22646F63756D656E742E');
