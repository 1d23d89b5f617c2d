"""Reads the files of keys and opens sealed text by docs/internals/personal-data-formats.md alone, with no code of the product."""
import base64
import ctypes
import ctypes.util
import hashlib
import pathlib

MASTER = b"paxledger master 1\n"
BUCKET = b"paxledger bucket 1\n"
SET_TAG = 0x11

crypto = ctypes.CDLL(ctypes.util.find_library("crypto"))
crypto.EVP_CIPHER_fetch.restype = crypto.EVP_CIPHER_CTX_new.restype = ctypes.c_void_p
SIV = ctypes.c_void_p(crypto.EVP_CIPHER_fetch(None, b"AES-256-SIV", None))


def decipher(key, bound_to, data):
    """None where it does not open."""
    cipher = ctypes.c_void_p(crypto.EVP_CIPHER_CTX_new())
    clear, size = ctypes.create_string_buffer(len(data) - 16), ctypes.byref(ctypes.c_int())
    opens = (crypto.EVP_DecryptInit_ex2(cipher, SIV, key, None, None) == 1
             and crypto.EVP_CIPHER_CTX_ctrl(cipher, SET_TAG, 16, data[:16]) == 1
             and crypto.EVP_DecryptUpdate(cipher, None, size, bound_to, len(bound_to)) == 1
             and crypto.EVP_DecryptUpdate(cipher, clear, size, data[16:], len(data) - 16) == 1)
    crypto.EVP_CIPHER_CTX_free(cipher)
    return clear.raw if opens else None


def contents(*folders):
    """Path and bytes of every file; one that a node removes meanwhile is passed over."""
    for folder in folders:
        for path in pathlib.Path(folder).rglob("*"):
            try:
                yield path, path.read_bytes()
            except (IsADirectoryError, FileNotFoundError):
                pass


def subject_keys(*folders):
    """All keys that any key file in the folders gets out of any bucket in them, whatever the files are called."""
    masters, buckets = set(), set()
    for _, data in contents(*folders):
        if data.startswith(MASTER):
            masters.add(data[len(MASTER) + 16:-32])
        elif data.startswith(BUCKET):
            buckets.add(data)
    keys = set()
    for data in buckets:
        head, body = data[:len(BUCKET) + 18], data[len(BUCKET) + 18:]
        number = int.from_bytes(head[-2:], "little")
        for master in masters:
            entries = (decipher(master[64 * number:][:64], head, body) or b"")[4:]
            while entries:
                size = 17 + 64 * entries[16]
                keys.add(entries[17:size])
                entries = entries[size:]
    return keys - {b""}


def key_id(key):
    return hashlib.sha256(b"paxledger key 1" + key).digest()[:8]


def sealed_bytes(shown):
    return base64.urlsafe_b64decode(shown["personal_sealed"] + "==")


def open_text(keys, kind, shown, ledger=b"main"):
    """The text of an account (kind 1) or a transfer (2) as it is shown, with whichever key opens it; None: none does."""
    name = shown["id"].encode()
    place = b"paxledger personal 1" + bytes([len(ledger)]) + ledger + bytes([kind, len(name)]) + name
    return next(filter(None, (decipher(key, place, sealed_bytes(shown)[8:]) for key in keys)), None)
