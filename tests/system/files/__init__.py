"""Commands that read the user's files: init, assess, rehearse and model train."""
