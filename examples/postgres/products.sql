-- The data for PostgREST: everybody may read one table.
CREATE ROLE visitor;
CREATE SCHEMA api;
CREATE TABLE api.products (name text PRIMARY KEY);
INSERT INTO api.products VALUES ('tea');
GRANT USAGE ON SCHEMA api TO visitor;
GRANT SELECT ON api.products TO visitor;
