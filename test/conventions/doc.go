// Package conventions has the tests that check the repository as a whole: import rules, layout of statements, names on the
// wire, the source tree and the documentation. `make test` and `make lint` both run them.
package conventions
