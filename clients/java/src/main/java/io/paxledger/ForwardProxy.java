package io.paxledger;

import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** A proxy that is reached with HTTP CONNECT. */
final class ForwardProxy {
  private static final String DISABLED_SCHEMES = "jdk.http.auth.tunneling.disabledSchemes";

  final ProxySelector selector;
  /** The value of Proxy-Authorization, or null. */
  final String authorization;

  ForwardProxy(String url) {
    URI parsed = parseOrNull(url);
    // The URL is not repeated, because it may have a password.
    if (parsed == null || !"http".equals(parsed.getScheme()) || parsed.getHost() == null) {
      throw new IllegalArgumentException("the proxy must be http://HOST:PORT or http://USER:PASSWORD@HOST:PORT");
    }
    String user = parsed.getUserInfo();
    if (user != null && System.getProperty(DISABLED_SCHEMES, "Basic").contains("Basic")) {
      throw new IllegalArgumentException("Java sends a proxy's password only if you start it with -D" + DISABLED_SCHEMES + "=");
    }
    selector = ProxySelector.of(InetSocketAddress.createUnresolved(parsed.getHost(), parsed.getPort() < 0 ? 80 : parsed.getPort()));
    authorization = user == null ? null : "Basic " + Base64.getEncoder().encodeToString(user.getBytes(StandardCharsets.UTF_8));
  }

  private static URI parseOrNull(String url) {
    try {
      return new URI(url);
    } catch (URISyntaxException e) {
      return null;
    }
  }
}
