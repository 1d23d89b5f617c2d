package io.paxledger;

import java.net.http.HttpHeaders;

record Reply(int status, HttpHeaders headers, byte[] content) {
  /** Returns null if the header is absent. */
  String header(String name) {
    return headers.firstValue(name).orElse(null);
  }
}
