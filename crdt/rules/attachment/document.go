package attachment

import (
	"coop/crdt/document"
	"coop/crdt/text"
)

// SchemaName is the name of the schema of a [Set].
const SchemaName = "attachments"

// Limits of a [Set]. They are protocol constants.
const (
	MaxFiles          = 8
	MaxDescriptionLen = 500 // characters

	maxReferenceLen = 3000 // characters in the output of [File.String]
)

const descriptionField, filesField = "description", "files"

// Schema returns the schema of the document that holds a [Set].
func Schema() document.Schema {
	return document.Schema{Name: SchemaName, Fields: []document.Field{
		{Name: descriptionField, Type: document.String, MaxLen: MaxDescriptionLen, Write: document.ByOwner},
		{Name: filesField, Type: document.StringList, MaxLen: maxReferenceLen, MaxItems: MaxFiles,
			Write: document.ByOwner},
	}}
}

// Set is a description with its files. Its slices must not be modified.
type Set struct {
	_           struct{} `cbor:",toarray"`
	Description string
	Files       []File
}

// FromValue reads a document, skipping malformed references.
func FromValue(v document.Value) Set {
	return Set{Description: text.Line(v.Text(descriptionField)), Files: parseFiles(v.List(filesField))}
}

// Ops returns the ops that create a document with s. There are none if s is empty.
func (s Set) Ops() (ops []document.Op) {
	if s.Description != "" {
		ops = append(ops, document.Put(descriptionField, s.Description))
	}
	for i, f := range s.Files {
		ops = append(ops, document.ListInsert(filesField, i, f.String()))
	}
	return ops
}

// FilesIn returns the files that ops add to a document.
func FilesIn(ops []document.Op) []File {
	var references []string
	for _, op := range ops {
		if op.Field == filesField {
			references = append(references, op.Text)
		}
	}
	return parseFiles(references)
}

func parseFiles(references []string) (all []File) {
	for _, reference := range references {
		if f, err := ParseFile(reference); err == nil {
			all = append(all, f)
		}
	}
	return all
}
