-- Which device received which file in which place; see gate.Delivery. A row outlasts the file.
CREATE TABLE delivery (
    hash        TEXT NOT NULL,
    person      TEXT NOT NULL,
    device      TEXT NOT NULL,
    meeting     TEXT NOT NULL, -- with item, or else task
    item        TEXT NOT NULL,
    task        TEXT NOT NULL,
    kind        TEXT NOT NULL, -- protocol.CopyKind
    name        TEXT NOT NULL,
    device_name TEXT NOT NULL,
    at          INTEGER NOT NULL,
    downloaded  INTEGER NOT NULL,
    deleted_at  INTEGER NOT NULL, -- 0 until the device confirms the deletion
    PRIMARY KEY (hash, person, device, meeting, item, task, kind)
) STRICT, WITHOUT ROWID;

CREATE INDEX delivery_undeleted ON delivery (person, device) WHERE deleted_at = 0;
