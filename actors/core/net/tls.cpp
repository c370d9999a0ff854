#include "actors/core/net/tls.hpp"

#include "schema/text/text_file.hpp"

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <array>
#include <ctime>
#include <fstream>
#include <map>
#include <mutex>
#include <new>
#include <span>
#include <utility>

namespace parley::core {

namespace {

/// ERR_clear_error() visits all 16 slots of the queue, even if it is empty.
void clear_errors() {
  if (ERR_peek_error() != 0)
    ERR_clear_error();
}

/// A record's at most (RFC 8446, 5.1).
constexpr size_t record_bytes = 16 << 10;

/// What OpenSSL says went wrong first, in this thread.
std::string first_error() {
  auto reason = ERR_reason_error_string(ERR_peek_error());
  return reason == nullptr ? "not understood" : reason;
}

bool can_be_read(const std::filesystem::path& file) {
  return std::ifstream{file}.good();
}

std::string sha256_of(const X509* certificate) {
  std::string result(EVP_MAX_MD_SIZE, '\0');
  unsigned size = 0;
  if (certificate != nullptr)
    X509_digest(certificate, EVP_sha256(), reinterpret_cast<unsigned char*>(result.data()), &size);
  result.resize(size);
  return result;
}

struct session_deleter {
  void operator()(SSL_SESSION* x) const {
    SSL_SESSION_free(x);
  }
};

using session_ptr = std::unique_ptr<SSL_SESSION, session_deleter>;

} // namespace

// -- what connections share ---------------------------------------------------------

struct tls_context::state {
  explicit state(const SSL_METHOD* method) : context(SSL_CTX_new(method)) {
    SSL_CTX_set_min_proto_version(context, TLS1_3_VERSION);
    SSL_CTX_set_mode(context, SSL_MODE_RELEASE_BUFFERS);
    SSL_CTX_set_app_data(context, this);
  }

  ~state() {
    SSL_CTX_free(context);
  }

  SSL_CTX* context;

  // A client's: the newest session with each host.
  std::mutex mutex;
  std::map<std::string, session_ptr> sessions;

  static int keep_session(SSL* connection, SSL_SESSION* session) {
    auto self = static_cast<state*>(SSL_CTX_get_app_data(SSL_get_SSL_CTX(connection)));
    auto host = static_cast<const std::string*>(SSL_get_app_data(connection));
    std::lock_guard lock{self->mutex};
    self->sessions[*host] = session_ptr{session};
    return 1; // It is ours now.
  }
};

tls_context::tls_context(std::unique_ptr<state> made) : state_(std::move(made)) {
  // nop
}

tls_context::~tls_context() = default;

namespace {

struct freed {
  void operator()(BIO* x) const {
    BIO_free(x);
  }

  void operator()(X509* x) const {
    X509_free(x);
  }

  void operator()(EVP_PKEY* x) const {
    EVP_PKEY_free(x);
  }
};

/// As an editor saved it: behind a byte-order mark OpenSSL finds nothing.
class pem_file {
public:
  explicit pem_file(const std::filesystem::path& file) {
    if (!read_text_file(file, read_).ok())
      read_.text.clear();
    in_.reset(BIO_new_mem_buf(read_.text.data(), static_cast<int>(read_.text.size())));
  }

  /// The next one; null at the end.
  std::unique_ptr<X509, freed> certificate() {
    return std::unique_ptr<X509, freed>{PEM_read_bio_X509(in_.get(), nullptr, nullptr, nullptr)};
  }

  std::unique_ptr<EVP_PKEY, freed> key() {
    auto nobody_answers = [](char*, int, int, void*) { return -1; };
    return std::unique_ptr<EVP_PKEY, freed>{
      PEM_read_bio_PrivateKey(in_.get(), nullptr, nobody_answers, nullptr)};
  }

  /// RFC 7468, 11, and OpenSSL's older form.
  bool needs_passphrase() const {
    return read_.text.find("ENCRYPTED") != std::string::npos;
  }

private:
  text_file read_;
  std::unique_ptr<BIO, freed> in_;
};

/// Whether there is any.
bool trust_all_in(const std::filesystem::path& authority, SSL_CTX* context) {
  auto any = false;
  pem_file file{authority};
  while (auto next = file.certificate())
    any = X509_STORE_add_cert(SSL_CTX_get_cert_store(context), next.get()) == 1 || any;
  return any;
}

time_us end_of(const X509* certificate) {
  std::tm end{};
  if (ASN1_TIME_to_tm(X509_get0_notAfter(certificate), &end) != 1)
    return 0;
  return time_us{::timegm(&end)} * 1'000'000;
}

/// Whom a side is, for the other one.
status show(const std::filesystem::path& certificate, const std::filesystem::path& key,
            SSL_CTX* context) {
  ERR_clear_error();
  auto refused = [](const std::string& what) {
    return status{ec::malformed, what + ": " + first_error()};
  };
  for (auto& file : {certificate, key})
    if (!can_be_read(file))
      return {ec::malformed, "cannot read " + file.string()};
  pem_file chain{certificate};
  auto own = chain.certificate();
  if (!own || SSL_CTX_use_certificate(context, own.get()) != 1)
    return refused("cannot use certificate " + certificate.string());
  while (auto next = chain.certificate())
    SSL_CTX_add1_chain_cert(context, next.get());
  ERR_clear_error(); // It ends somewhere.
  pem_file secret{key};
  auto private_key = secret.key();
  if (!private_key || SSL_CTX_use_PrivateKey(context, private_key.get()) != 1)
    return secret.needs_passphrase()
             ? status{ec::malformed, "key " + key.string()
                                       + " is encrypted with a passphrase, for which a node cannot "
                                         "ask; write it without (openssl pkey -in OLD -out NEW)"}
             : refused("cannot use key " + key.string());
  if (SSL_CTX_check_private_key(context) != 1)
    return refused("key " + key.string() + " is not that of certificate " + certificate.string());
  return {};
}

/// Admits TLS 1.2 with only what 1.3 has too: ephemeral keys, AEAD, and no renegotiation. Sessions
/// are resumed by tickets alone, so the server stores none.
bool allow_tls_1_2(SSL_CTX* context) {
  SSL_CTX_set_options(context, SSL_OP_NO_RENEGOTIATION | SSL_OP_NO_COMPRESSION);
  SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_OFF);
  return SSL_CTX_set_cipher_list(context, "ECDHE+AESGCM:ECDHE+CHACHA20") == 1
         && SSL_CTX_set_min_proto_version(context, TLS1_2_VERSION) == 1;
}

} // namespace

status tls_context::serve(const std::filesystem::path& certificate,
                          const std::filesystem::path& key, std::shared_ptr<tls_context>& out,
                          tls_version oldest) {
  auto made = std::make_unique<state>(TLS_server_method());
  if (auto shown = show(certificate, key, made->context); !shown.ok())
    return shown;
  if (oldest == tls_version::v1_2 && !allow_tls_1_2(made->context))
    return {ec::malformed, "OpenSSL has no modern cipher for TLS 1.2: " + first_error()};
  SSL_CTX_set_num_tickets(made->context, 1);
  out.reset(new tls_context{std::move(made)});
  return {};
}

status tls_context::trust(const std::filesystem::path& authority,
                          std::shared_ptr<tls_context>& out) {
  ERR_clear_error();
  if (!authority.empty() && !can_be_read(authority))
    return {ec::malformed, "cannot read " + authority.string()};
  auto made = std::make_unique<state>(TLS_client_method());
  auto loaded = authority.empty() ? SSL_CTX_set_default_verify_paths(made->context) == 1
                                  : trust_all_in(authority, made->context);
  if (!loaded)
    return {ec::malformed, "no certificate in " + authority.string() + ": " + first_error()};
  SSL_CTX_set_verify(made->context, SSL_VERIFY_PEER, nullptr);
  SSL_CTX_set_session_cache_mode(made->context, SSL_SESS_CACHE_CLIENT | SSL_SESS_CACHE_NO_INTERNAL);
  SSL_CTX_sess_set_new_cb(made->context, state::keep_session);
  out.reset(new tls_context{std::move(made)});
  return {};
}

std::string tls_context::digest() const {
  return sha256_of(SSL_CTX_get0_certificate(state_->context));
}

time_us tls_context::certificate_ends() const {
  auto context = state_->context;
  auto last = SSL_CTX_get0_certificate(context);
  if (last == nullptr)
    return 0;
  auto result = end_of(last);
  STACK_OF(X509)* chain = nullptr;
  SSL_CTX_get0_chain_certs(context, static_cast<void*>(&chain));
  for (int i = 0; i < sk_X509_num(chain); ++i)
    result = std::min(result, end_of(last = sk_X509_value(chain, i)));
  auto trusted = X509_STORE_get0_objects(SSL_CTX_get_cert_store(context));
  time_us authority = 0; // It may be there twice, because it was renewed with the same key.
  for (int i = 0; i < sk_X509_OBJECT_num(trusted); ++i)
    if (auto x = X509_OBJECT_get0_X509(sk_X509_OBJECT_value(trusted, i));
        x != nullptr && X509_check_issued(x, last) == X509_V_OK)
      authority = std::max(authority, end_of(x));
  return authority == 0 ? result : std::min(result, authority);
}

status tls_context::join(const std::filesystem::path& certificate, const std::filesystem::path& key,
                         const std::filesystem::path& authority,
                         std::shared_ptr<tls_context>& out) {
  auto made = std::make_unique<state>(TLS_method());
  if (auto shown = show(certificate, key, made->context); !shown.ok())
    return shown;
  if (!can_be_read(authority))
    return {ec::malformed, "cannot read " + authority.string()};
  if (!trust_all_in(authority, made->context))
    return {ec::malformed, "no certificate in " + authority.string() + ": " + first_error()};
  SSL_CTX_set_verify(made->context, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, nullptr);
  SSL_CTX_set_num_tickets(made->context, 0); // Links last.
  out.reset(new tls_context{std::move(made)});
  return {};
}

// -- one connection -----------------------------------------------------------------

namespace {

/// What OpenSSL reads and writes instead of a socket. Its own memory BIOs copy both, and keep the
/// memory of the largest record for the life of the connection.
struct ciphertext {
  std::string_view arrived;             ///< Empty outside of tls::open.
  std::vector<char> replies;            ///< What tls::open wrote, until it is sent.
  std::vector<char>* sealed = &replies; ///< Where OpenSSL writes.

  /// Appends the replies to `out`, and what OpenSSL writes during `work`.
  template <class Work>
  void write_to(std::vector<char>& out, Work work) {
    sealed = &out;
    append(replies);
    replies = std::vector<char>{};
    work();
    sealed = &replies;
  }

  BIO* make_bio() {
    static const auto* const method = make_method();
    auto* result = BIO_new(method);
    if (result == nullptr)
      throw std::bad_alloc{};
    BIO_set_data(result, this);
    BIO_set_init(result, 1);
    return result;
  }

private:
  void append(std::span<const char> bytes) const {
    sealed->insert(sealed->end(), bytes.begin(), bytes.end());
  }

  static const BIO_METHOD* make_method() {
    auto* result = BIO_meth_new(BIO_get_new_index() | BIO_TYPE_SOURCE_SINK, "ciphertext");
    BIO_meth_set_read_ex(result, read);
    BIO_meth_set_write_ex(result, write);
    BIO_meth_set_ctrl(result, control);
    return result;
  }

  static int read(BIO* bio, char* into, size_t most, size_t* count) noexcept {
    auto& arrived = static_cast<ciphertext*>(BIO_get_data(bio))->arrived;
    BIO_clear_retry_flags(bio);
    if (arrived.empty()) {
      BIO_set_retry_read(bio);
      return 0;
    }
    *count = arrived.copy(into, most);
    arrived.remove_prefix(*count);
    return 1;
  }

  static int write(BIO* bio, const char* bytes, size_t size, size_t* count) noexcept {
    BIO_clear_retry_flags(bio);
    static_cast<ciphertext*>(BIO_get_data(bio))->append({bytes, size});
    *count = size;
    return 1;
  }

  static long control(BIO*, int command, long, void*) noexcept {
    return command == BIO_CTRL_FLUSH ? 1 : 0;
  }
};

} // namespace

struct tls::state {
  ~state() {
    SSL_free(connection); // And its BIO.
  }

  SSL* connection = nullptr;
  ciphertext bytes;
  std::string host;
};

void tls::make(std::shared_ptr<tls_context>&& shared) {
  shared_ = std::move(shared);
  state_ = std::make_unique<state>();
  auto& x = *state_;
  x.connection = SSL_new(shared_->state_->context);
  auto* bio = x.bytes.make_bio();
  SSL_set_bio(x.connection, bio, bio);
}

tls::tls(std::shared_ptr<tls_context> shared) {
  make(std::move(shared));
  SSL_set_accept_state(state_->connection);
}

tls::tls(std::shared_ptr<tls_context> shared, const std::string& host) {
  make(std::move(shared));
  auto& x = *state_;
  x.host = host;
  SSL_set_connect_state(x.connection);
  SSL_set_app_data(x.connection, &x.host);
  auto verify = SSL_get0_param(x.connection);
  if (X509_VERIFY_PARAM_set1_ip_asc(verify, host.c_str()) != 1) { // A name, then.
    if (X509_VERIFY_PARAM_set1_host(verify, host.c_str(), host.size()) != 1)
      throw std::bad_alloc{};
    SSL_set_tlsext_host_name(x.connection, host.c_str());
  }
  auto& known = *shared_->state_;
  std::lock_guard lock{known.mutex};
  if (auto session = known.sessions.find(host); session != known.sessions.end())
    SSL_set_session(x.connection, session->second.get());
}

std::unique_ptr<tls> tls::to_node(std::shared_ptr<tls_context> shared) {
  auto result = std::make_unique<tls>(std::move(shared));
  SSL_set_connect_state(result->state_->connection);
  return result;
}

tls::~tls() = default;

bool tls::open(std::string_view arrived, std::vector<char>& plain) {
  state_->bytes.arrived = arrived;
  auto fine = arrived.empty() || (shake_hands() && (!ready_ || read_what_is_whole(plain)));
  state_->bytes.arrived = {};
  return fine;
}

bool tls::shake_hands() {
  if (ready_)
    return true;
  ERR_clear_error();
  auto result = SSL_do_handshake(state_->connection);
  ready_ = result == 1;
  return goes_on(result);
}

bool tls::read_what_is_whole(std::vector<char>& plain) {
  std::array<char, record_bytes> record;
  while (!state_->bytes.arrived.empty() || SSL_has_pending(state_->connection) == 1) {
    clear_errors();
    auto count = SSL_read(state_->connection, record.data(), record_bytes);
    if (count <= 0)
      return goes_on(count);
    plain.insert(plain.end(), record.data(), record.data() + count);
  }
  return true;
}

/// Whether what was tried only wants more to arrive.
bool tls::goes_on(int result) {
  if (result > 0)
    return true;
  auto said = first_error(); // It may be gone after the next call.
  auto error = SSL_get_error(state_->connection, result);
  if (error == SSL_ERROR_WANT_READ)
    return true;
  auto verdict = SSL_get_verify_result(state_->connection);
  if (error == SSL_ERROR_ZERO_RETURN)
    why_ = "the other side ended it";
  else if (verdict != X509_V_OK)
    why_ = X509_verify_cert_error_string(verdict);
  else
    why_ = std::move(said);
  return false;
}

bool tls::seal(std::string_view plain, std::vector<char>& sealed) {
  auto fine = false;
  state_->bytes.write_to(sealed, [&] { fine = (!why_.empty() || shake_hands()) && write(plain); });
  return fine;
}

bool tls::write(std::string_view plain) {
  while (ready_ && !plain.empty()) {
    auto piece = plain.substr(0, record_bytes);
    plain.remove_prefix(piece.size());
    clear_errors();
    if (!goes_on(SSL_write(state_->connection, piece.data(), static_cast<int>(piece.size()))))
      return false;
  }
  return plain.empty();
}

void tls::end(std::vector<char>& sealed) {
  state_->bytes.write_to(sealed, [this] {
    ERR_clear_error();
    if (ready_)
      SSL_shutdown(state_->connection);
  });
  SSL_free_buffers(state_->connection); // It would keep 16 KiB until the other side has closed.
}

std::string tls::peer_digest() const {
  return sha256_of(SSL_get0_peer_certificate(state_->connection));
}

bool tls::resumed() const noexcept {
  return SSL_session_reused(state_->connection) == 1;
}

} // namespace parley::core
