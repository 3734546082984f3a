-- Runs once, on the first primary. No standby exists yet that could confirm the commits.
\set ON_ERROR_STOP on
SET synchronous_commit = local;
CREATE ROLE phonghop LOGIN PASSWORD '@APP_PASSWORD@';
CREATE DATABASE phonghop OWNER phonghop;
