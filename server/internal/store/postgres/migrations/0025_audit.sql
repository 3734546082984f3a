-- The table sign_in becomes the room's audit log. These columns repeat parts of the body, for filtering.
ALTER TABLE sign_in ADD COLUMN category text COLLATE "C" NOT NULL DEFAULT ''; -- '' for sign-ins
ALTER TABLE sign_in ADD COLUMN search text COLLATE "C" NOT NULL DEFAULT '';   -- names and IDs in lower case, without accents
ALTER TABLE sign_in ADD COLUMN report text COLLATE "C" NOT NULL DEFAULT '';   -- the ID of a device's report

CREATE INDEX sign_in_category ON sign_in (category, id);
CREATE INDEX sign_in_report ON sign_in (person, report) WHERE report <> '';
