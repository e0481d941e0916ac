package node

import (
	"io"

	"coop/crdt/reason"
	"coop/crdt/rules/attachment"
)

// AddAttachment stores a PDF, an XML file or a picture, so that a command can attach it.
func (n *Node) AddAttachment(name string, from io.Reader) (attachment.File, error) {
	if err := n.cfg.Store.Room(); err != nil {
		return attachment.File{}, err
	}
	data, err := ReadFileToAttach(name, from)
	if _, refused := err.(*reason.Reason); err != nil && !refused {
		err = reason.New("file/unread", name, err)
	}
	if err != nil {
		return attachment.File{}, err
	}
	return n.photos.Attachments.Add(name, data)
}

// ReadAttachment returns the content of an attached file. If it is not stored here, ReadAttachment returns an error
// and starts fetching it.
func (n *Node) ReadAttachment(f attachment.File) ([]byte, error) { return n.photos.Attachments.Read(f) }
