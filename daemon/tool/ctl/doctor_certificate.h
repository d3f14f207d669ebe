/* doctor_certificate.h - finds what a self-signed web.certificate breaks. Staff can accept it in their browsers, but
 * customers and other systems cannot be asked to. Pure. */
#pragma once

#include "config/config.h"
#include "deliver/probe.h"

/* Returns true if the URL leads straight to web.listen, without a reverse proxy, and gets a self-signed certificate. */
bool url_has_self_signed_certificate(const Config *config, Text url, Arena *arena);

/* Returns the number of faults, and sets *ret to their array. */
size_t self_signed_faults_find(const Config *config, Arena *arena, Diagnosis **ret);
