-- How far each stream had come when the present epoch began: what a device holds
-- of the epoch before, up to there, is still true.
CREATE TABLE inherited (
    person TEXT NOT NULL, -- whose notes they are; '' for streams of meetings
    stream TEXT NOT NULL,
    seq    INTEGER NOT NULL,
    PRIMARY KEY (person, stream)
) STRICT, WITHOUT ROWID;
