package io.skep.cli.access;

import java.nio.file.Path;

/**
 * An engine that lets clients with certificates in, and the files of one of them.
 *
 * @param name of its host
 * @param client whose files they are
 * @param endpoint {@code tcp://10.0.0.5:2376}
 * @param files the folder of {@code ca.pem}, {@code cert.pem} and {@code key.pem}; absolute
 */
public record TlsEngine(String name, String client, String endpoint, Path files) {}
