package record

// Certificate binds a device to its owner (docs/protocol/invites.md 16.6). It is signed by the owner's root key
// or by the device that admitted the owner. It contains no names, so a node can show it to any peer
// that asks how the device joined.
type Certificate struct {
	_ struct{} `cbor:",toarray"`
	CertificateTerms
	By  Key
	Sig Sig
}

// CertificateTerms is the signed part of a [Certificate].
type CertificateTerms struct {
	_      struct{} `cbor:",toarray"`
	Coop   ID
	Owner  ID // member.MemberID of the owner's root key
	Device Key
}

// Certify returns a certificate for t, signed by p.
func (p *Private) Certify(t CertificateTerms) Certificate {
	return Certificate{CertificateTerms: t, By: p.Public(), Sig: p.Sign(DomainCertificate, Marshal(t))}
}

// Good reports whether c has a valid signature by c.By. It does not check that c.By has any
// authority.
func (c Certificate) Good() bool {
	return c.By.Verify(DomainCertificate, Marshal(c.CertificateTerms), c.Sig)
}
