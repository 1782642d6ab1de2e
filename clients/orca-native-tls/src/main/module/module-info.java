/** Makes Orca's HTTP client use BoringSSL. It has no API: its presence is enough. */
@SuppressWarnings("requires-automatic") // Conscrypt has a name and no descriptor
module io.orcastrike.nativetls {
  requires io.orcastrike.http;
  requires org.conscrypt;
  requires static org.jspecify;

  provides io.orcastrike.http.internal.tls.TlsProvider with
      io.orcastrike.nativetls.BoringSsl;
}
