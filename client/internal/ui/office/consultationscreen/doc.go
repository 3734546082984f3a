// Package consultationscreen implements the screens for written opinions without a meeting (phiếu lấy ý kiến): the
// register, and the page on which a leader approves a request, a member answers it, and everybody reads the result.
// Secretaries draft a request in package desk/consultation.
package consultationscreen
