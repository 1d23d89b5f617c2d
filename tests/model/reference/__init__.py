"""The reference model: what the manual and the contract say that each request does. It sends no requests and reads no clock."""
