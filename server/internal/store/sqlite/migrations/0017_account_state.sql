-- generation counts the person's new PINs. state is JSON of package account:
-- guess budgets, known devices, and notices of PIN resets.
ALTER TABLE secret ADD COLUMN generation INTEGER NOT NULL DEFAULT 0;
ALTER TABLE secret ADD COLUMN state TEXT NOT NULL DEFAULT '';
