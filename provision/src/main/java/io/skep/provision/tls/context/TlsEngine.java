package io.skep.provision.tls.context;

import java.nio.file.Path;

/**
 * An engine that accepts TLS clients, together with the certificate files of one client.
 *
 * @param name the name of the engine's host
 * @param client the name of the client that the files belong to
 * @param endpoint the engine's address, such as {@code tcp://10.0.0.5:2376}
 * @param certificateDirectory the absolute path of the directory that holds {@code ca.pem}, {@code cert.pem} and {@code key.pem}
 */
public record TlsEngine(String name, String client, String endpoint, Path certificateDirectory) {}
