package io.paxledger;

/**
 * What the status and the headers of a successful response say. A header that is absent is null.
 *
 * @param replayed the id had this outcome before: from an earlier call, or from an attempt whose response was lost
 * @param consistencyToken for {@link RequestOptions#after}
 */
public record ResponseInfo(int status, boolean replayed, String consistencyToken, String etag, String requestId) {
}
