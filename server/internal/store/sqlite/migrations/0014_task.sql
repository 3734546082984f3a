-- A projection of the event log for task lists and reminders. top is the root task, giver is the
-- assigner, and over means finished.
CREATE TABLE task (
    id      TEXT PRIMARY KEY,
    top     TEXT NOT NULL,
    giver   TEXT NOT NULL,
    meeting TEXT NOT NULL,
    due     TEXT NOT NULL,
    over    INTEGER NOT NULL CHECK (over IN (0, 1)),
    changed INTEGER NOT NULL, -- Unix milliseconds
    people  TEXT NOT NULL,    -- space-separated IDs of the people involved
    body    BLOB NOT NULL
) STRICT;

CREATE INDEX task_giver ON task (giver, over);
CREATE INDEX task_meeting ON task (meeting, over) WHERE meeting != '';

-- An index of task.people.
CREATE TABLE task_person (
    person TEXT NOT NULL,
    task   TEXT NOT NULL REFERENCES task (id),
    PRIMARY KEY (person, task)
) STRICT, WITHOUT ROWID;

CREATE INDEX task_person_task ON task_person (task);
