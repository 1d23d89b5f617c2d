package io.paxledger;

import io.paxledger.model.WebhookMessage;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Base64;
import java.util.function.UnaryOperator;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Checks webhook messages (Standard Webhooks 1.0). */
public final class Webhooks {
  private static final long TOLERANCE_SECONDS = 300;

  private Webhooks() {
  }

  /**
   * Checks a message's signature and that it is at most five minutes old, and only then parses it. A message may arrive twice, and an event in
   * two messages, so remember the ids of events.
   *
   * @param headers returns a header by its name in lower case, or null; for example {@code request::getHeader}
   * @param body the bytes as they arrived
   */
  public static WebhookMessage verify(String secret, UnaryOperator<String> headers, byte[] body) throws WebhookException {
    // With an empty key, as from a variable that is not set, anybody could sign.
    if (secret == null || !secret.strip().matches("whsec_[A-Za-z0-9+/]{32,}={0,2}")) {
      throw new IllegalArgumentException("the webhook secret must be whsec_ followed by base64");
    }
    String id = header(headers, "webhook-id");
    String timestamp = header(headers, "webhook-timestamp");
    if (!timestamp.matches("[0-9]{1,12}") || Math.abs(Instant.now().getEpochSecond() - Long.parseLong(timestamp)) > TOLERANCE_SECONDS) {
      throw new WebhookException("the webhook timestamp is invalid, too old or in the future");
    }
    byte[] wanted = bytes("v1," + sign(secret.strip(), id + "." + timestamp + ".", body));
    for (String signature : header(headers, "webhook-signature").split(" ")) {
      if (MessageDigest.isEqual(wanted, bytes(signature))) {
        WebhookMessage message = Json.readOrNull(body, Json.type(WebhookMessage.class));
        if (message == null) {
          throw new WebhookException("the message is signed, but it cannot be read");
        }
        return message;
      }
    }
    throw new WebhookException("no signature matches the secret");
  }

  private static String header(UnaryOperator<String> headers, String name) throws WebhookException {
    String value = headers.apply(name);
    if (value == null || value.isEmpty()) {
      throw new WebhookException("the header " + name + " is missing");
    }
    return value;
  }

  private static String sign(String secret, String prefix, byte[] body) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(Base64.getDecoder().decode(secret.substring("whsec_".length())), "HmacSHA256"));
      mac.update(bytes(prefix));
      return Base64.getEncoder().encodeToString(mac.doFinal(body));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java platform has HmacSHA256", e);
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
