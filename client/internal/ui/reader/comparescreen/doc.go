// Package comparescreen shows two versions of a document, or two different documents, side by side.
package comparescreen
