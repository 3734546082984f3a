-- Which device received which file in which place; see gate.Delivery. A row outlasts the file.
CREATE TABLE delivery (
    hash        text COLLATE "C" NOT NULL,
    person      text COLLATE "C" NOT NULL,
    device      text COLLATE "C" NOT NULL,
    meeting     text COLLATE "C" NOT NULL, -- with item, or else task
    item        text COLLATE "C" NOT NULL,
    task        text COLLATE "C" NOT NULL,
    kind        text COLLATE "C" NOT NULL, -- protocol.CopyKind
    name        text NOT NULL,
    device_name text NOT NULL,
    at          bigint NOT NULL,
    downloaded  bigint NOT NULL,
    deleted_at  bigint NOT NULL, -- 0 until the device confirms the deletion
    PRIMARY KEY (hash, person, device, meeting, item, task, kind)
);

CREATE INDEX delivery_undeleted ON delivery (person, device) WHERE deleted_at = 0;
