"""The files of digests in DIGEST_DIR: writing them, and finding out later what each was rendered from."""
