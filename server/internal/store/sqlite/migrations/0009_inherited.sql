-- The last sequence number of each stream when the current epoch began. Data that a device cached in
-- the previous epoch is valid up to that number.
CREATE TABLE inherited (
    person TEXT NOT NULL, -- owner of the private notes; '' for meeting streams
    stream TEXT NOT NULL,
    seq    INTEGER NOT NULL,
    PRIMARY KEY (person, stream)
) STRICT, WITHOUT ROWID;
