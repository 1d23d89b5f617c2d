// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** The query parameters of <code>previewImport</code>. */
public final class PreviewImportQuery extends RequestObject {
  /** The file name, for use in messages and in the rejects file. */
  public PreviewImportQuery name(String value) {
    set("name", value);
    return this;
  }

  /** Mapping lines such as <code>amount = {Betrag}</code>. Anything that you omit is detected from the file. */
  public PreviewImportQuery mapping(String value) {
    set("mapping", value);
    return this;
  }

  /**
   * A built-in provider profile. Lines in <code>mapping</code> override it. Without it, a profile is recognised by the file's
   * header. One of: adyen, alipay, braintree, checkout, paypal, revolut, sparkasse, square, stripe, wechat, wise.
   */
  public PreviewImportQuery ready(String value) {
    set("ready", value);
    return this;
  }

  /** Accepts doubtful rows, and a file whose balances do not add up. */
  public PreviewImportQuery takeDoubtful(boolean value) {
    set("take_doubtful", value);
    return this;
  }
}
