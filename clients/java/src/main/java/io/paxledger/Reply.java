package io.paxledger;

import java.net.http.HttpHeaders;

record Reply(int status, HttpHeaders headers, byte[] content) {
  /** Returns null if the header is absent. */
  String header(String name) {
    return headers.firstValue(name).orElse(null);
  }

  boolean isHtml() {
    return headers.firstValue("Content-Type").orElse("").matches("(?i).*html.*");
  }

  /** For a successful response that is not JSON. A node adds the header to every response. */
  boolean isFromNode() {
    return status == 200 && header("Request-Id") != null;
  }
}
